set -e
. /opt/orrery/lesson.sh
kubectl create namespace billing
kubectl -n billing create deployment invoices --image=localhost:5001/billing/invoices:2.0 --replicas=2
eventually prints 'ErrImage|ImagePull' kubectl -n billing get pods
