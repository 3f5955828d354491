. /opt/orrery/lesson.sh
selected() {
  local selector pods pod extra='' missing='' wanted='shop-dev shop-staging shop-trial'
  [ -s selector.txt ] || found 'There is no selector in /root/selector.txt yet.' || return
  ! grep -q '^NAME ' selector.txt || found 'selector.txt holds a list of pods. Save the selector itself, with echo.' || return
  # The flag, the command before it and quotes are no part of the selector.
  selector=$(tr -d "\"'\r" < selector.txt | sed -E 's/^(.* )?(-l|--selector)[ =]*//')
  pods=$(field pods '.items[*].metadata.name' -l "$selector") ||
    found "kubectl cannot read \"$selector\" as a selector. Write each condition like KEY=VALUE or KEY!=VALUE, and join them with commas." || return
  for pod in $pods; do [[ " $wanted " == *" $pod "* ]] || extra+=", $pod"; done
  for pod in $wanted; do [[ " $pods " == *" $pod "* ]] || missing+=", $pod"; done
  if [ -n "$extra" ]; then found "$selector also selects ${extra#, }. Compare their labels with your conditions."
  elif [ -n "$missing" ]; then found "$selector misses ${missing#, }. Compare the labels with your conditions."; fi
}
# Another label matters only if the selector uses it.
labels() {
  kubectl get pods blog-dev blog-prod shop-dev shop-staging shop-trial -o json |
    jq -r --arg selector "app env $(cat selector.txt)" '[$selector | scan("[\\w./-]+")] as $words
      | [.items[].metadata.labels | [to_entries[] | select(.key | IN($words[])).value] | join("/")] | join(" ")'
}
check '/root/selector.txt selects the pods of shop outside prod, and no others' selected
guard 'The pods keep their labels' saying 'A pod or its labels have changed. Undo that, or restart the lesson' \
  prints '^blog/dev blog/prod shop/dev shop/staging shop$' labels
