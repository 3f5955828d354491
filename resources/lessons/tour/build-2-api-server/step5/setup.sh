set -e
. /opt/orrery/assemble.sh
[ -e ~/.kube/config ] || exit 0
sed -i s/localhost/controlplane/ ~/.kube/config
