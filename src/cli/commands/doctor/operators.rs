//! The PDBs that operators will write for the custom resources in files, as far as the table of systems knows their rules.

use drainplan_explain::explain::BudgetProblem;
use drainplan_model::api::{Finding, visible_line};
use drainplan_model::cluster::{BudgetKey, Manifest, SingleInstance, System};

use super::repairs::Diagnosis;
use crate::cli::read::manifests::{self, Budgets};

/// Returns those that never allow an eviction, each with the file of its resource. A dump has the PDB itself among the `written` ones.
pub fn blocking_budgets<'m>(objects: &[&'m Manifest], written: &Budgets) -> Vec<(Diagnosis, &'m str)> {
    let diagnose = |Manifest { object, file, .. }: &'m Manifest| {
        let (system, budget) = System::with_blocking_budget(object)?;
        let SingleInstance::Blocks(setting) = system.single_instance else { return None };
        let (namespace, kind, name) = manifests::name(object);
        let problem = BudgetProblem {
            finding: Finding::NeverAllows,
            message: format!(
                "{} writes PDB {namespace}/{budget} for {kind} {name}. With only one instance, that PDB never allows an eviction.",
                system.name
            ),
            remedy: format!("add a second instance, or accept the downtime and write {setting}"),
        };
        let budget = BudgetKey { namespace: namespace.as_str().into(), name: budget.as_str().into() };
        let diagnosis = Diagnosis {
            budget,
            problem,
            patch: None,
            is_correctable: false,
            frees_only_pod: false,
            notes: Vec::new(),
        };
        (!written.contains_key(&diagnosis.budget)).then_some((diagnosis, file.as_str()))
    };
    objects.iter().copied().filter_map(diagnose).collect()
}

/// Names the PDBs that would block with one instance, where the number of instances is a variable without a default.
pub fn undecided(objects: &[&Manifest]) -> Vec<String> {
    let name = |manifest: &&Manifest| {
        manifest.object.pointer("/spec/instances")?.as_str()?;
        let mut with_one = manifest.object.clone();
        *with_one.pointer_mut("/spec/instances")? = 1.into();
        let (_, budget) = System::with_blocking_budget(&with_one)?;
        Some(format!("PDB {}, whose number of instances is a variable", visible_line(&budget)))
    };
    objects.iter().filter_map(name).collect()
}
