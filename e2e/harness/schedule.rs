//! Decides which test runs next, and on which control plane.
//!
//! A new control plane costs more CPU time than most tests. So a control plane gets the longest test that can use it, for
//! as long as there is one. A free place gets a new control plane, for the longest of all waiting tests.

use std::collections::BTreeMap;

/// Tests that run at the same time on the shared control plane. There is only one: these tests need the most CPU time.
const SHARED_SEATS: usize = 4;

/// What a test needs from its control plane. A control plane passes on to a later need, but never back: each leaves more
/// behind than the one before.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// No objects of other tests. The test deletes its own.
    Empty,
    /// A namespace and nodes, beside other tests.
    Shared,
    /// No other test at the same time.
    Alone,
    /// A new control plane, which no test uses afterwards.
    Own,
}

/// The number of a control plane.
pub type PlaneId = usize;

struct Plane {
    need: Need,
    running: usize,
    is_reusable: bool,
}

/// The waiting tests, and the control planes.
pub struct Schedule<T> {
    max_planes: usize,
    waiting: Vec<(Need, T)>,
    planes: BTreeMap<PlaneId, Plane>,
    created: usize,
}

impl<T> Schedule<T> {
    /// Takes the tests, longest first.
    pub fn new(max_planes: usize, waiting: Vec<(Need, T)>) -> Self {
        Self { max_planes, waiting, planes: BTreeMap::new(), created: 0 }
    }

    /// Returns all tests that can start now. Gives up the control planes that no test needs any more.
    pub fn start(&mut self) -> Vec<(T, PlaneId)> {
        let mut started = Vec::new();
        while let Some((test, id)) = self.on_running_plane().or_else(|| self.on_new_plane()) {
            let (need, test) = self.waiting.remove(test);
            let plane =
                self.planes.entry(id).or_insert(Plane { need, running: 0, is_reusable: need != Need::Own });
            plane.need = need;
            plane.running += 1;
            started.push((test, id));
        }
        started
    }

    /// Records the end of a test. After a failure nobody knows the state of its control plane, so it gets no more tests.
    pub fn finish(&mut self, id: PlaneId, passed: bool) {
        if let Some(plane) = self.planes.get_mut(&id) {
            plane.running -= 1;
            plane.is_reusable &= passed;
        }
    }

    /// Returns the need that a control plane serves, or `None` if it was given up.
    pub fn need_of(&self, id: PlaneId) -> Option<Need> {
        self.planes.get(&id).map(|plane| plane.need)
    }

    fn on_running_plane(&self) -> Option<(usize, PlaneId)> {
        let seats = |need| if need == Need::Shared { SHARED_SEATS } else { 1 };
        let passes_on = |need, plane: &Plane| {
            plane.need < need && need != Need::Own && plane.running == 0 && self.may_have_another(need)
        };
        self.first(|need, plane| plane.need == need && plane.running < seats(need))
            .or_else(|| self.first(passes_on))
    }

    /// Whether one more control plane may serve this need.
    fn may_have_another(&self, need: Need) -> bool {
        need != Need::Shared || !self.planes.values().any(|plane| plane.need == need && plane.is_reusable)
    }

    /// Returns the first waiting test that fits a control plane.
    fn first(&self, fits: impl Fn(Need, &Plane) -> bool) -> Option<(usize, PlaneId)> {
        self.waiting.iter().enumerate().find_map(|(test, (need, _))| {
            let (id, _) = self.planes.iter().find(|(_, plane)| plane.is_reusable && fits(*need, plane))?;
            Some((test, *id))
        })
    }

    fn on_new_plane(&mut self) -> Option<(usize, PlaneId)> {
        self.planes.retain(|_, plane| plane.running > 0);
        if self.planes.len() >= self.max_planes {
            return None;
        }
        let test = self.waiting.iter().position(|(need, _)| self.may_have_another(*need))?;
        self.created += 1;
        Some((test, self.created))
    }
}
