//! The control planes of a run. Starts them on demand, and hands them to the tests in the order of the [`Schedule`].

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::{Context as _, Result};
use harness::schedule::{Need, PlaneId, Schedule};
use harness::{GitOpsCheck, Installation, Recording, Testbed};
use tokio::sync::{OnceCell, oneshot};

/// A control plane with drainplan installed, once a test has asked for it. It is removed when it is dropped.
type Plane = OnceCell<(Option<Recording>, Arc<Installation>)>;

/// The place of one test on a control plane.
pub struct Seat {
    id: PlaneId,
    plane: Arc<Plane>,
    /// Records the plans, except on a control plane that belongs to one test.
    gitops: Option<GitOpsCheck>,
}

impl Seat {
    /// Returns the control plane, with the shipped manifests and a running controller.
    pub async fn installation(&self) -> Result<Arc<Installation>> {
        self.installation_with(&[]).await
    }

    /// Returns the installation on a control plane with these options of `e2e/testbed up`. Only a test with a control plane of its own may have options.
    pub async fn installation_with(&self, options: &[&str]) -> Result<Arc<Installation>> {
        let plane = self.plane.get_or_try_init(|| async {
            let program = match std::env::var_os("E2E_CONTROLLER") {
                Some(other) => PathBuf::from(other),
                None => harness::program("drainplan-controller")?,
            };
            let name = format!("e2e-{}-{}", std::process::id(), self.id);
            let installation = Installation::on(Testbed::up_with(&name, options).await?, program).await?;
            let recording = self.gitops.as_ref().map(|gitops| gitops.record(installation.client()));
            anyhow::Ok((recording, Arc::new(installation)))
        });
        let (_, installation) = plane.await?;
        Ok(Arc::clone(installation))
    }
}

/// The control planes, and the tests that wait for one.
pub struct Pool {
    state: Mutex<State>,
    /// Has the plans of all control planes that tests share.
    pub gitops: GitOpsCheck,
}

struct State {
    schedule: Schedule<oneshot::Sender<Seat>>,
    planes: BTreeMap<PlaneId, Arc<Plane>>,
}

impl Pool {
    /// Takes the needs of the tests, longest first. Returns for each test where its seat arrives.
    pub fn new(max_planes: usize, needs: &[Need]) -> (Self, Vec<oneshot::Receiver<Seat>>) {
        let waiting = needs.iter().map(|need| {
            let (sender, receiver) = oneshot::channel();
            ((*need, sender), receiver)
        });
        let (waiting, receivers) = waiting.unzip();
        let state = State { schedule: Schedule::new(max_planes, waiting), planes: BTreeMap::new() };
        let pool = Self { state: Mutex::new(state), gitops: GitOpsCheck::default() };
        pool.hand_out(|_| {});
        (pool, receivers)
    }

    /// Takes a seat back at the end of its test. Restarts a controller that the test has left stopped.
    pub async fn give_back(&self, seat: Seat, mut result: Result<()>) -> Result<()> {
        if let (Ok(()), Some((Some(_), installation))) = (&result, seat.plane.get())
            && !installation.controller.runs()
        {
            result = installation.controller.start().await.context("the controller cannot be started again");
        }
        self.hand_out(|schedule| schedule.finish(seat.id, result.is_ok()));
        result
    }

    /// Changes the schedule, then starts the tests that can start.
    fn hand_out(&self, change: impl FnOnce(&mut Schedule<oneshot::Sender<Seat>>)) {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let State { schedule, planes } = &mut *state;
        change(schedule);
        for (test, id) in schedule.start() {
            let plane = Arc::clone(planes.entry(id).or_default());
            let gitops = (schedule.need_of(id) != Some(Need::Own)).then(|| self.gitops.clone());
            // Nobody waits for it after an interruption.
            let _ = test.send(Seat { id, plane, gitops });
        }
        planes.retain(|id, _| schedule.need_of(*id).is_some());
    }
}
