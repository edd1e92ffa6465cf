# Keys for k9s that run `kubectl drainplan`. Copy this file to ~/.config/k9s/plugins/drainplan.yaml; see docs/guides/drain.md#keys-for-k9s.
#
# The shell only keeps the output on the screen. Names are its arguments, and never a part of its script.
# The kubeconfig is passed as a variable, because it may be empty or a list of files. A single file also becomes a flag, which
# suggested commands repeat. printenv reads it, because k9s would write the value of a variable into the script.
# k9s turns the names 0, 1, f and t into booleans, so the keys do not work for objects with these names.
plugins:
  drainplan-explain-node:
    shortCut: x
    description: Explain drain
    scopes: [nodes]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, &run '[ ! -f "$(printenv KUBECONFIG)" ] || set -- "$@" --kubeconfig "$(printenv KUBECONFIG)";
      kubectl drainplan "$@"; printf "\nPress Enter to return to k9s. "; read -r _', sh,
      explain, node, $NAME, --context=$CONTEXT, --cluster=$CLUSTER]
  drainplan-explain-pod:
    shortCut: x
    description: Explain eviction
    scopes: [pods]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *run, sh, explain, pod, $NAME, --namespace=$NAMESPACE, --context=$CONTEXT, --cluster=$CLUSTER]
  drainplan-doctor:
    shortCut: x
    description: Doctor
    scopes: [poddisruptionbudgets]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *run, sh, doctor, --namespace=$NAMESPACE, --context=$CONTEXT, --cluster=$CLUSTER]
  drainplan-watch:
    shortCut: x
    description: Watch plan
    scopes: [drainplans]
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *run, sh, status, $NAME, --watch, --context=$CONTEXT, --cluster=$CLUSTER]
  drainplan-suspend:
    shortCut: s
    description: Suspend plan
    scopes: [drainplans]
    dangerous: true
    confirm: true
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *run, sh, suspend, $NAME, --context=$CONTEXT, --cluster=$CLUSTER]
  drainplan-resume:
    shortCut: r
    description: Resume plan
    scopes: [drainplans]
    dangerous: true
    confirm: true
    command: env
    args: [KUBECONFIG=$KUBECONFIG, sh, -c, *run, sh, resume, $NAME, --context=$CONTEXT, --cluster=$CLUSTER]
