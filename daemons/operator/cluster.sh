#!/usr/bin/env bash
# A temporary Kubernetes API server on 127.0.0.1. It needs no root, and has no kubelet: pods never start.
#
#   cluster.sh install                         installs etcd and Kubernetes in target/kubernetes, with micromamba
#   cluster.sh run [--controllers] COMMAND...  runs COMMAND with KUBECONFIG and PATH set, then removes the cluster
#   cluster.sh restart                         within COMMAND: kills the API server and starts it again
#
# --controllers also runs the garbage collector and the controllers of Deployments, Jobs, CronJobs, quotas and roles.
# The exit code is that of COMMAND, or 69 if a program is missing.
set -euo pipefail
prefix=$(cd "$(dirname "$0")/../.." && pwd)/target/kubernetes
export PATH=$prefix/bin:$PATH

has() { for program; do command -v "$program" >/dev/null || return 1; done; }

# start PROGRAM ARGUMENT...
start() {
    "$@" </dev/null >>"$1.log" 2>&1 &
    echo $! >"$1.pid"
    disown
}

# stop FILE: kills the process whose id is in the file, and waits until its ports are free
stop() {
    local pid
    pid=$(<"$1")
    kill -9 "$pid" 2>/dev/null || return 0
    while grep -qs '^State:.[^Z]' /proc/"$pid"/task/*/status; do sleep 0.05; done
}

# await PATH: waits until the API server has this path
await() {
    local deadline=$((SECONDS + 180))
    until curl --silent --fail --max-time 10 --noproxy '*' --output /dev/null --cacert ca.crt \
        --header "Authorization: Bearer $token" "https://127.0.0.1:$api$1"; do
        if ((SECONDS > deadline)) || ! cat ./*.pid | xargs kill -0; then
            tail -n 20 ./*.log >&2
            exit 1
        fi
        sleep 0.3
    done
}

start_api_server() {
    start kube-apiserver --etcd-servers "http://127.0.0.1:$etcd" --secure-port "$api" \
        --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none \
        --tls-cert-file server.crt --tls-private-key-file server.key --token-auth-file tokens --authorization-mode RBAC \
        --service-account-issuer selvedge --service-account-key-file server.crt --service-account-signing-key-file server.key \
        --service-cluster-ip-range 10.0.0.0/24 --disable-admission-plugins ServiceAccount
    await /readyz
    await /api/v1/namespaces/default
}

configure() {
    # Three free ports below those that the kernel gives to clients, and the administrator's token.
    python3 - >settings <<'PYTHON'
import random, secrets, socket
ports = []
for port in random.sample(range(10000, 32000), 100):
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        continue
    ports.append(port)
    if len(ports) == 3:
        break
print(*ports, secrets.token_hex())
PYTHON
    read -r api etcd peer token <settings
    echo "$token,admin,admin,system:masters" >tokens
    local certificate=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 7)
    "${certificate[@]}" -subj /CN=authority -keyout ca.key -out ca.crt 2>openssl.log
    "${certificate[@]}" -subj /CN=server -keyout server.key -out server.crt -CA ca.crt -CAkey ca.key \
        -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE 2>openssl.log
    cat >kubeconfig <<JSON
{
  "apiVersion": "v1", "kind": "Config", "current-context": "test",
  "clusters": [{"name": "test", "cluster": {"server": "https://127.0.0.1:$api", "certificate-authority": "$PWD/ca.crt"}}],
  "users": [{"name": "test", "user": {"token": "$token"}}],
  "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test", "namespace": "default"}}]
}
JSON
}

remove() {
    trap '' INT TERM HUP PIPE
    for file in "$directory"/*.pid; do [[ ! -e $file ]] || stop "$file"; done
    rm -rf "$directory"
}

case ${1:-} in
install)
    [[ ! -x $prefix/bin/kube-apiserver ]] || exit 0
    has micromamba || { echo "error: install micromamba, which fetches Kubernetes from conda-forge" >&2; exit 69; }
    micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16
    ;;
run)
    shift
    has curl openssl python3 || { echo "error: \`$program\` is missing; on Debian, \`apt install $program\` installs it" >&2; exit 69; }
    has etcd kube-apiserver kube-controller-manager kubectl ||
        { echo "error: \`$program\` is missing; \`daemons/operator/cluster.sh install\` installs etcd and Kubernetes" >&2; exit 69; }
    directory=$(mktemp -d)
    trap remove EXIT
    trap 'exit 130' INT TERM HUP PIPE
    export KUBECONFIG=$directory/kubeconfig KUBECACHEDIR=$directory/cache
    pushd "$directory" >/dev/null
    configure
    start etcd --data-dir data --listen-client-urls "http://127.0.0.1:$etcd" --advertise-client-urls "http://127.0.0.1:$etcd" \
        --listen-peer-urls "http://127.0.0.1:$peer" --initial-advertise-peer-urls "http://127.0.0.1:$peer" \
        --initial-cluster "default=http://127.0.0.1:$peer" --unsafe-no-fsync
    start_api_server
    if [[ ${1:-} == --controllers ]]; then
        shift
        start kube-controller-manager --kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false \
            --controllers clusterrole-aggregation,cronjob,deployment,garbagecollector,job,replicaset,resourcequota,serviceaccount
        await /api/v1/namespaces/default/serviceaccounts/default
    fi
    popd >/dev/null
    "$@"
    ;;
restart)
    cd "$(dirname "$KUBECONFIG")"
    read -r api etcd peer token <settings
    stop kube-apiserver.pid
    start_api_server
    ;;
*)
    sed -n '2,/^set/s/^# \?//p' "$0" >&2
    exit 2
    ;;
esac
