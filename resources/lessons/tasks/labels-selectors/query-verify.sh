. /opt/orrery/lesson.sh
selected() {
  equals 'shop-dev shop-staging shop-trial' pods '.items[*].metadata.name' -l "$(cat /root/selector.txt)"
}
labels() {
  kubectl get pods blog-dev blog-prod shop-dev shop-staging shop-trial -o json |
    jq -r '[.items[].metadata.labels | [.[]] | join("/")] | join(" ")'
}
check '/root/selector.txt selects the pods of shop outside prod, and no others' selected
guard 'The pods keep their labels' prints '^blog/dev blog/prod shop/dev shop/staging shop$' labels
