kubectl -n shop patch deployment web -p '{"spec": {"template": {"spec": {"automountServiceAccountToken": false}}}}'
