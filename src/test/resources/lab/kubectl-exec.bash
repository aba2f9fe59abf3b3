#!/bin/bash
# For a reader's shell. The lab's kubelet serves no "kubectl exec", so this enters the one container of a Job by itself.
kubectl() {
  if [ "${5-}" != exec ]; then
    command kubectl "$@"
    return
  fi
  local cluster=("${@:1:4}") job pod process settings
  shift 5
  [ "$1" != -i ] || shift
  job=$(command kubectl "${cluster[@]}" get "$1" -o 'jsonpath={.metadata.uid}') || return
  pod=$(command kubectl "${cluster[@]}" get pods -l "batch.kubernetes.io/controller-uid=$job" -o 'jsonpath={.items[0].metadata.name}') || return
  shift 2
  for process in $(pgrep -f '^/shell/busybox sleep'); do
    if [ "$(nsenter --target "$process" --uts hostname)" = "$pod" ]; then
      mapfile -d '' settings <"/proc/$process/environ"
      env -i "${settings[@]}" nsenter --target "$process" --mount --uts --ipc --net --pid --root --wd \
        --setuid "$(stat -c %u "/proc/$process")" --setgid "$(stat -c %g "/proc/$process")" -- "$@"
      return
    fi
  done
  echo "$pod doesn't run" >&2
  return 1
}
