set -e
for team in billing search; do
  kubectl create namespace $team
  until kubectl -n $team get serviceaccount default; do sleep 1; done
  kubectl -n $team run web --image=nginx:1.27
done
kubectl -n search run leftover --image=nginx:1.27
