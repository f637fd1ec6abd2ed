-- The health of a LoomAgent for Argo CD.
local health = { status = "Progressing", message = "waiting for the operator" }
if obj.status and obj.status.observedGeneration == obj.metadata.generation then
  for _, condition in ipairs(obj.status.conditions or {}) do
    if condition.type == "Ready" then
      health.message = condition.message
      if condition.status == "True" then
        health.status = "Healthy"
      elseif obj.status.state ~= "Pending" and obj.status.state ~= "Running" then
        health.status = "Degraded"
      end
    elseif condition.type == "Stalled" and condition.status == "True" then
      health.status = "Degraded"
    end
  end
end
return health
