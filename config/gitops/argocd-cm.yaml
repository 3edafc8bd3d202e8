# Argo CD's health check for RedisReplicaSet and RedisShardedSet, as a patch of its ConfigMap:
#
#   kubectl -n argocd patch configmap argocd-cm --patch-file config/gitops/argocd-cm.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.redisreplicaset.io_RedisReplicaSet: &check |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return {status = "Progressing", message = "Waiting for the operator to read the spec"}
    end

    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local function holds(name)
      return conditions[name] ~= nil and conditions[name].status == "True"
    end

    if holds("Stalled") then
      return {status = "Degraded", message = conditions.Stalled.message}
    elseif status.phase == "Paused" or status.phase == "Hibernated" then
      return {status = "Suspended", message = status.phaseReason}
    elseif status.phase == "Blocked" or (status.phase == "Degraded" and (holds("Reconciling") or not holds("Ready"))) then
      return {status = "Degraded", message = status.phaseReason}
    elseif holds("Reconciling") then
      return {status = "Progressing", message = conditions.Reconciling.message}
    elseif holds("Ready") then
      return {status = "Healthy", message = status.phaseReason}
    end
    return {status = "Progressing", message = status.phaseReason}
  resource.customizations.health.redisreplicaset.io_RedisShardedSet: *check
