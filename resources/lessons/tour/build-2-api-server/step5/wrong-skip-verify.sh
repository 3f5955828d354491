kubectl config set-cluster lab --insecure-skip-tls-verify
