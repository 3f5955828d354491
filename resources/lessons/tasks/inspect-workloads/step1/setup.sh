set -e
# start NAME TIER LIMIT COMMAND...
start() {
  kubectl run "$1" --image=polinux/stress -l "tier=$2" --dry-run=client -o yaml --command -- "${@:4}" |
    kubectl set resources --local -f - --requests=cpu=10m "--limits=cpu=$3" -o yaml | kubectl create -f -
}
start archiver batch 500m sleep infinity
start exporter batch 50m stress --cpu 1
start indexer batch 200m stress --cpu 1
start mailer batch 100m stress --cpu 1
start search online 300m stress --cpu 1
