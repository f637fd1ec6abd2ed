#!/usr/bin/env bash
# Writes the status of an agent's pending pod as a kubelet would, in the cluster of cluster.sh.
#
#   kubelet.sh AGENT ready        the program runs
#   kubelet.sh AGENT EXIT_CODE    the program has ended
set -euo pipefail
[[ $# == 2 && $2 =~ ^(ready|[0-9]+)$ ]] || { sed -n '2,/^set/s/^# \?//p' "$0" >&2; exit 2; }
until pod=$(kubectl get pods --selector "app.kubernetes.io/name=$1" --field-selector status.phase=Pending --output name | grep .); do
    ((SECONDS < 120)) || { echo "error: the agent \`$1\` has no pending pod" >&2; exit 1; }
    sleep 0.5
done
now=$(date --utc +%FT%TZ)
case $2 in
ready) phase=Running ready=True state="running: {startedAt: '$now'}" ;;
0) phase=Succeeded ready=False state="terminated: {exitCode: 0, reason: Completed, finishedAt: '$now'}" ;;
*) phase=Failed ready=False state="terminated: {exitCode: $2, reason: Error, finishedAt: '$now'}" ;;
esac
kubectl patch "${pod%%$'\n'*}" --subresource status --type merge >/dev/null --patch "status:
  phase: $phase
  conditions: [{type: Ready, status: '$ready', lastTransitionTime: '$now'}]
  containerStatuses: [{name: agent, ready: $ready, state: {$state}}]"
