//! The fields of pods that drainplan reads, and their numbers in `generated.proto` of `k8s.io/api` and
//! `k8s.io/apimachinery`.

use Kind::{Inline, List, Map, One};
use Type::{Bool, Message, Number, Quantity, Text, Time};

use super::message::{Field, Kind, Type};

const fn field(number: u64, name: &'static str, kind: Kind) -> Field {
    Field { number, name, kind }
}

pub const POD: &Type = &Message(&[
    field(1, "metadata", One(Message(METADATA))),
    field(2, "spec", One(Message(SPEC))),
    field(3, "status", One(Message(STATUS))),
]);

pub const LIST_METADATA: &Type =
    &Message(&[field(2, "resourceVersion", One(Text)), field(3, "continue", One(Text))]);

/// The API server's answer to a request that has failed.
pub const FAILURE: &Type =
    &Message(&[field(3, "message", One(Text)), field(4, "reason", One(Text)), field(6, "code", One(Number))]);

const METADATA: &[Field] = &[
    field(1, "name", One(Text)),
    field(2, "generateName", One(Text)),
    field(3, "namespace", One(Text)),
    field(5, "uid", One(Text)),
    field(6, "resourceVersion", One(Text)),
    field(7, "generation", One(Number)),
    field(8, "creationTimestamp", One(Time)),
    field(9, "deletionTimestamp", One(Time)),
    field(10, "deletionGracePeriodSeconds", One(Number)),
    field(11, "labels", Map(Text)),
    field(12, "annotations", Map(Text)),
    field(
        13,
        "ownerReferences",
        List(Message(&[
            field(1, "kind", One(Text)),
            field(3, "name", One(Text)),
            field(4, "uid", One(Text)),
            field(5, "apiVersion", One(Text)),
            field(6, "controller", One(Bool)),
        ])),
    ),
    field(14, "finalizers", List(Text)),
];

const SPEC: &[Field] = &[
    field(1, "volumes", List(Message(&[field(1, "name", One(Text)), field(2, "", Inline(VOLUME_SOURCE))]))),
    field(2, "containers", List(Message(CONTAINER))),
    field(3, "restartPolicy", One(Text)),
    field(4, "terminationGracePeriodSeconds", One(Number)),
    field(7, "nodeSelector", Map(Text)),
    field(10, "nodeName", One(Text)),
    field(11, "hostNetwork", One(Bool)),
    field(14, "securityContext", One(Message(&[field(10, "seccompProfile", One(Message(SECCOMP)))]))),
    field(
        18,
        "affinity",
        One(Message(&[
            field(
                1,
                "nodeAffinity",
                One(Message(&[field(
                    1,
                    "requiredDuringSchedulingIgnoredDuringExecution",
                    One(Message(&[field(
                        1,
                        "nodeSelectorTerms",
                        List(Message(&[
                            field(1, "matchExpressions", List(Message(EXPRESSION))),
                            field(2, "matchFields", List(Message(EXPRESSION))),
                        ])),
                    )])),
                )])),
            ),
            field(2, "podAffinity", One(Message(POD_AFFINITY))),
            field(3, "podAntiAffinity", One(Message(POD_AFFINITY))),
        ])),
    ),
    field(19, "schedulerName", One(Text)),
    field(20, "initContainers", List(Message(CONTAINER))),
    field(
        22,
        "tolerations",
        List(Message(&[
            field(1, "key", One(Text)),
            field(2, "operator", One(Text)),
            field(3, "value", One(Text)),
            field(4, "effect", One(Text)),
        ])),
    ),
    field(25, "priority", One(Number)),
    field(31, "preemptionPolicy", One(Text)),
    field(32, "overhead", Map(Quantity)),
    field(
        33,
        "topologySpreadConstraints",
        List(Message(&[
            field(1, "maxSkew", One(Number)),
            field(2, "topologyKey", One(Text)),
            field(3, "whenUnsatisfiable", One(Text)),
            field(4, "labelSelector", One(Message(SELECTOR))),
            field(5, "minDomains", One(Number)),
            field(6, "nodeAffinityPolicy", One(Text)),
            field(7, "nodeTaintsPolicy", One(Text)),
            field(8, "matchLabelKeys", List(Text)),
        ])),
    ),
    field(37, "hostUsers", One(Bool)),
    field(38, "schedulingGates", List(Message(&[]))),
    field(39, "resourceClaims", List(Message(&[]))),
    field(40, "resources", One(Message(RESOURCES))),
    field(43, "schedulingGroup", One(Message(&[]))),
    field(44, "evictionResponders", List(Message(&[field(1, "name", One(Text))]))),
    field(45, "podNetwork", One(Text)),
];

const VOLUME_SOURCE: &[Field] = &[
    field(1, "hostPath", One(Message(&[field(1, "path", One(Text)), field(2, "type", One(Text))]))),
    field(2, "emptyDir", One(Message(&[]))),
    field(3, "gcePersistentDisk", One(Message(&[field(4, "readOnly", One(Bool))]))),
    field(4, "awsElasticBlockStore", One(Message(&[]))),
    field(8, "iscsi", One(Message(&[field(6, "readOnly", One(Bool))]))),
    field(
        10,
        "persistentVolumeClaim",
        One(Message(&[field(1, "claimName", One(Text)), field(2, "readOnly", One(Bool))])),
    ),
    field(11, "rbd", One(Message(&[field(8, "readOnly", One(Bool))]))),
    field(13, "cinder", One(Message(&[]))),
    field(17, "fc", One(Message(&[field(4, "readOnly", One(Bool))]))),
    field(20, "vsphereVolume", One(Message(&[]))),
    field(22, "azureDisk", One(Message(&[]))),
    field(24, "portworxVolume", One(Message(&[]))),
    field(26, "projected", One(Message(&[field(1, "sources", List(Message(PROJECTION)))]))),
    field(29, "ephemeral", One(Message(&[]))),
];

const CONTAINER: &[Field] = &[
    field(
        6,
        "ports",
        List(Message(&[
            field(2, "hostPort", One(Number)),
            field(4, "protocol", One(Text)),
            field(5, "hostIP", One(Text)),
        ])),
    ),
    field(8, "resources", One(Message(RESOURCES))),
    field(9, "volumeMounts", List(Message(MOUNT))),
    field(11, "readinessProbe", One(Message(PROBE))),
    field(12, "lifecycle", One(Message(&[field(2, "preStop", One(Message(HOOK)))]))),
    field(
        15,
        "securityContext",
        One(Message(&[
            field(11, "seccompProfile", One(Message(SECCOMP))),
            field(13, "cgroupOptions", One(Message(&[]))),
        ])),
    ),
    field(22, "startupProbe", One(Message(PROBE))),
    field(24, "restartPolicy", One(Text)),
    field(25, "restartPolicyRules", List(Message(&[field(1, "action", One(Text))]))),
    field(26, "hostCgroupNamespace", One(Bool)),
];

const MOUNT: &[Field] = &[
    field(1, "name", One(Text)),
    field(2, "readOnly", One(Bool)),
    field(3, "mountPath", One(Text)),
    field(4, "subPath", One(Text)),
    field(8, "bindMountOptions", List(Text)),
];

const SECCOMP: &[Field] = &[field(1, "type", One(Text))];

const PROJECTION: &[Field] = &[field(6, "podCertificate", One(Message(&[field(2, "keyType", One(Text))])))];

const PROBE: &[Field] = &[
    field(2, "initialDelaySeconds", One(Number)),
    field(4, "periodSeconds", One(Number)),
    field(6, "failureThreshold", One(Number)),
];

const HOOK: &[Field] = &[
    field(1, "exec", One(Message(&[field(1, "command", List(Text))]))),
    field(4, "sleep", One(Message(&[field(1, "seconds", One(Number))]))),
];

const RESOURCES: &[Field] = &[field(1, "limits", Map(Quantity)), field(2, "requests", Map(Quantity))];

const EXPRESSION: &[Field] =
    &[field(1, "key", One(Text)), field(2, "operator", One(Text)), field(3, "values", List(Text))];

const SELECTOR: &[Field] =
    &[field(1, "matchLabels", Map(Text)), field(2, "matchExpressions", List(Message(EXPRESSION)))];

const POD_AFFINITY: &[Field] = &[field(
    1,
    "requiredDuringSchedulingIgnoredDuringExecution",
    List(Message(&[
        field(1, "labelSelector", One(Message(SELECTOR))),
        field(2, "namespaces", List(Text)),
        field(3, "topologyKey", One(Text)),
        field(4, "namespaceSelector", One(Message(SELECTOR))),
    ])),
)];

const STATUS: &[Field] = &[
    field(1, "phase", One(Text)),
    field(
        2,
        "conditions",
        List(Message(&[
            field(1, "type", One(Text)),
            field(2, "status", One(Text)),
            field(4, "lastTransitionTime", One(Time)),
            field(5, "reason", One(Text)),
            field(6, "message", One(Text)),
        ])),
    ),
    field(7, "startTime", One(Time)),
    field(8, "containerStatuses", List(Message(CONTAINER_STATUS))),
    field(10, "initContainerStatuses", List(Message(CONTAINER_STATUS))),
];

const CONTAINER_STATUS: &[Field] = &[
    field(
        2,
        "state",
        One(Message(&[
            field(1, "waiting", One(Message(&[field(1, "reason", One(Text))]))),
            field(2, "running", One(Message(&[field(1, "startedAt", One(Time))]))),
            field(3, "terminated", One(Message(TERMINATED))),
        ])),
    ),
    field(3, "lastState", One(Message(&[field(3, "terminated", One(Message(TERMINATED)))]))),
    field(5, "restartCount", One(Number)),
    field(11, "resources", One(Message(RESOURCES))),
];

const TERMINATED: &[Field] = &[field(5, "startedAt", One(Time)), field(6, "finishedAt", One(Time))];
