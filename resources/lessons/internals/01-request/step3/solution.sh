kubectl create -f second.yaml --dry-run=server 2>&1 | tee dry-run.txt
