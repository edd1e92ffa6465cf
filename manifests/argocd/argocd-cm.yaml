# The health check and the actions for DrainPlans. Merge them into the ConfigMap of your Argo CD:
#   kubectl -n argocd patch configmap argocd-cm --patch-file manifests/argocd/argocd-cm.yaml
# Healthy: the plan has completed, or no node needs a standing plan. Degraded: somebody has to change something. Suspended: the plan
# waits for a window, a standing plan may not take its nodes yet, or spec.suspend is true.
# The actions suspend and resume set spec.suspend, as `kubectl drainplan suspend` and `resume` do.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
  namespace: argocd
data:
  resource.customizations.health.drainplan.dev_DrainPlan: |
    local health = {status = "Progressing", message = "the controller has not read this spec yet"}
    if obj.metadata.deletionTimestamp ~= nil then
      health.message = "being deleted; its nodes are cleaned up first"
      return health
    end
    local status = obj.status
    if status == nil or status.observedGeneration ~= obj.metadata.generation then
      return health
    end
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local ready, stalled = conditions.Ready, conditions.Stalled
    if ready == nil then
      return health
    end
    health.message = ready.reason .. ": " .. ready.message
    if ready.status == "True" then
      health.status = "Healthy"
    elseif conditions.Reconciling ~= nil then
      health.status = "Progressing"
    elseif stalled ~= nil and stalled.status == "True" then
      health.status = "Degraded"
      health.message = stalled.reason .. ": " .. stalled.message
    elseif status.phase == "Suspended" or status.phase == "Scheduled" or ready.reason == "PreflightOnly" then
      health.status = "Suspended"
    end
    return health
  resource.customizations.actions.drainplan.dev_DrainPlan: |
    discovery.lua: |
      local ended = obj.status ~= nil and obj.status.finishedAt ~= nil
      local suspended = obj.spec.suspend == true
      return {
        suspend = {disabled = ended or suspended, iconClass = "fa fa-fw fa-pause"},
        resume = {disabled = ended or not suspended, iconClass = "fa fa-fw fa-play"},
      }
    definitions:
    - name: suspend
      action.lua: |
        obj.spec.suspend = true
        return obj
    - name: resume
      action.lua: |
        obj.spec.suspend = false
        return obj
