//! The text of `forecast`.

use drainplan_simulate::forecast::{
    Assumed, BudgetForecast, FasterBy, Forecast, NoRoom, NodeForecast, Slowest, Verdict, Wait,
};
use jiff::{SignedDuration, Timestamp};

use crate::cli::commands::forecast::objects;
use crate::cli::commands::forecast::text::{advice, first_answer};
use crate::cli::terminal::layout::Layout;

const START: Timestamp = Timestamp::constant(1_798_322_400, 0);

fn at(seconds: i64) -> Timestamp {
    START + SignedDuration::from_secs(seconds)
}

fn text(forecast: &Forecast, width: usize) -> String {
    // The first answer is printed before these are known.
    let first =
        Forecast { budgets: Vec::new(), faster_by: Vec::new(), enough_nodes: None, ..forecast.clone() };
    let layout = &Layout { width, now: forecast.now, ..Layout::default() };
    let pen = &crate::cli::show::problems::Pen { layout, wording: layout.wording() };
    first_answer(&first, pen) + &advice(forecast, pen)
}

fn forecast() -> Forecast {
    let wait = |from, until| Wait {
        from: at(from),
        until: at(until),
        reason: "BudgetExhausted".to_owned(),
        budget: Some("shop/web".to_owned()),
        pods: 1,
        message: "PDB shop/web allows no eviction now.".to_owned(),
    };
    let node = |name: &str, from, until| NodeForecast {
        name: name.to_owned(),
        starts_at: Some(at(from)),
        ends_at: Some(at(until)),
        blocked: false,
        deletes_pods: false,
        reason: None,
        message: None,
        waits: vec![wait(from + 1, until - 5)],
    };
    Forecast {
        errors: Vec::new(),
        problems: Vec::new(),
        impact: Vec::new(),
        cordon_limit: None,
        advice_stopped_early: false,
        plan: "kernel".to_owned(),
        result: Verdict::Fails,
        unread: Vec::new(),
        now: at(-60),
        starts_at: Some(at(0)),
        ends_at: Some(at(4500)),
        message: None,
        seconds: Some(4500),
        fits_window: Some(false),
        window_closes_at: Some(at(3600)),
        nodes: vec![
            node("a", 0, 90),
            node("b", 91, 200),
            NodeForecast {
                blocked: true,
                starts_at: None,
                ends_at: None,
                reason: Some("Blocked".to_owned()),
                message: Some("mail/queue-0 cannot be evicted: PDB mail/queue never allows it".to_owned()),
                waits: Vec::new(),
                ..node("c", 0, 0)
            },
        ],
        budgets: vec![BudgetForecast {
            namespace: "shop".to_owned(),
            name: "web".to_owned(),
            seconds: 187,
            faster_by: vec![FasterBy { change: "maxUnavailable: 2".to_owned(), seconds: 93 }],
        }],
        warnings: Vec::new(),
        slowest_declined: None,
        not_checked: Vec::new(),
        faster_by: vec![FasterBy { change: "pace.order: Fastest".to_owned(), seconds: 1380 }],
        enough_nodes: Some(14),
        no_room_for: vec![NoRoom {
            namespace: "ml".to_owned(),
            owner: "Deployment train".to_owned(),
            pods: 1,
            from: at(10),
            until: None,
            seconds: 0,
        }],
        assumed: Assumed {
            termination_seconds: None,
            maintenance_seconds: None,
            other_plans: Vec::new(),
            absent_kinds: Vec::new(),
        },
        slowest: Some(Slowest {
            ends_at: Some(at(5400)),
            seconds: Some(5400),
            fits_window: Some(false),
            blocked_nodes: 1,
            message: None,
        }),
    }
}

#[test]
fn shows_the_end_the_waits_and_what_would_help() {
    let expected = "\
kernel will fail, with 1 of 3 nodes blocked, at 23:15 UTC, 1h 15m after its start at 22:00 UTC. It does
not fit its window, which closes at 23:00 UTC. In the worst case, the plan takes 1h 30m.

NODE   STARTS     ENDS       TAKES    WAITS FOR
a      22:00:00   22:01:30   1m 30s   shop/web 1m 24s
b      22:01:31   22:03:20   1m 49s   shop/web 1m 43s
c      -          -          -        blocked
    mail/queue-0 cannot be evicted: PDB mail/queue never allows it

BUDGET     NODES WAIT   FASTER WITH         SAVES
shop/web   3m 7s        maxUnavailable: 2   1m 33s

NO ROOM FOR              PODS   HOW LONG
Deployment train in ml   1      until another node fits

pace.order: Fastest saves 23m. In the fastest order, more than 14 nodes at once gain nothing.

The forecast assumes that no webhook refuses a request, that new pods start as fast as the old ones, and
that pods stop soon after their preStop hook. Write --termination 20s if your pods take that long.
";
    assert_eq!(text(&forecast(), 104), expected);
}

#[test]
fn shows_days_in_long_plans() {
    let mut long = forecast();
    long.ends_at = Some(at(3 * 86_400));
    assert!(text(&long, 104).contains("a      Dec 26 22:00   Dec 26 22:01   1m 30s"), "{}", text(&long, 104));
}

#[test]
fn refuses_budgets_that_the_server_would_refuse() {
    let check = |spec: &str| {
        let budget = "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {namespace: shop, name: web}\nspec: ";
        objects("budget.yaml", &format!("{budget}{spec}\n")).map(drop).map_err(|error| error.to_string())
    };
    assert_eq!(check("{maxUnavailable: 1, selector: {matchLabels: {app: web}}}"), Ok(()));
    let both = check("{maxUnavailable: 1, minAvailable: 1, selector: {}}").unwrap_err();
    assert!(
        both.contains("shop/web") && both.contains("refuses a budget with minAvailable and maxUnavailable"),
        "{both}"
    );
    let wrong =
        check("{maxUnavailable: 1, selector: {matchExpressions: [{key: app, operator: Foo}]}}").unwrap_err();
    assert!(wrong.contains("Foo"), "{wrong}");
}

#[test]
fn a_long_forecast_has_ten_budgets_and_ends_with_its_answer() {
    let mut long = forecast();
    long.nodes = vec![long.nodes[0].clone(); 21];
    long.budgets = vec![long.budgets[0].clone(); 38];
    let text = text(&long, 1_000);
    assert!(text.contains("and 28 more (-o json lists all)"), "{text}");
    assert_eq!(text.lines().last(), text.lines().next());
}
