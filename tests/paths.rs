//! Public paths stay valid when their files move or their types get other names. This test passes if it compiles.

#![allow(unused_imports, reason = "the imports are the test")]

use drainplan::controller::command::{Command, News, new_uid, on_interrupt};
use drainplan::controller::connection::{Access, Pings, Target};
use drainplan::controller::error_text::{sentence, with_causes};
use drainplan::controller::lease::{DuplicateIdentity, Elector, Identity, Leadership, ReleaseHandle};
use drainplan::controller::log::{VisibleFields, VisibleJson};
use drainplan::controller::permissions::check;
use drainplan::controller::protobuf::watcher;
use drainplan::controller::reboot_agent::{RebootAgent, run as run_agent};
use drainplan::controller::scales::read;
use drainplan::controller::{Options, OutsideOptions, OwnPod, evaluator, run};
use drainplan::memory::{
    Anomaly, Evictions, ExpectedCourse, FirstSeen, InFlight, Memory, ObjectsProbe, Permission, Permissions,
    Probe, Probes, Refusal, Right, Sample, Terminations, UnreportedEviction, Verdict, WatchGaps,
};
use drainplan::planner::is_announced;
