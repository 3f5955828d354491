. /opt/orrery/lesson.sh
acts() { kubectl --kubeconfig /opt/orrery/helpdesk.conf get --raw /version --request-timeout=3s "$@" 2>&1; }
cannot() { [[ $(acts "$@") == *'cannot impersonate'* ]] || found "helpdesk can send requests with $*"; }
no_user() { cannot --as sam && cannot --as system:kube-scheduler && cannot --as customers; }
no_group() { cannot --as trainee --as-group system:masters && cannot --as trainee --as-group kubeadm:cluster-admins; }
works() { acts --as trainee --as-group customers || found 'The API server refuses that now'; }
check 'helpdesk cannot act as another user' no_user
check 'It cannot claim another group' no_group
check 'It cannot act as a ServiceAccount' cannot --as system:serviceaccount:kube-system:namespace-controller
guard 'It can act as trainee in the group customers' works
