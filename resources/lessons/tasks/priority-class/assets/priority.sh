. /opt/orrery/lesson.sh

# class_meets NAME CONDITIONS
class_meets() {
  conforms "priorityclass/$1" "($2"', must(.globalDefault != true; "is the global default, which every new pod would get"))
    + ". Run kubectl delete priorityclass '"$1"', and create it again"'
}
critical_is_right() { class_meets critical 'must(.value == 100000; "has the value \(.value), not 100000")'; }
next_in_line_is_right() {
  class_meets next-in-line 'must(.value > 0 and .value < 100000; "has the value \(.value), which is not between 0 and 100000"),
    must(.preemptionPolicy == "Never"; "has preemptionPolicy \(.preemptionPolicy), not Never")'
}

# names_class DEPLOYMENT CLASS
names_class() {
  conforms "deployment/$1" 'pod.priorityClassName | must(.; "has no priorityClassName yet. Add it to '"$1"'.yaml, and apply the file"),
    must(. == "'"$2"'"; "has priorityClassName \(.), not '"$2"'")'
}

# has_pod DEPLOYMENT TEST SENTENCE: the test is true of one of its pods.
has_pod() { saying "$3" satisfies pods "any(.items[]; .metadata.ownerReferences and $2)" -l "app=$1"; }
waits_in_line='.spec.priorityClassName == "next-in-line" and .spec.preemptionPolicy == "Never"'

keeps_request() {
  conforms "deployment/$1" 'main.resources.requests.cpu | must(same("1100m"); "requests \(shown) of CPU. Set it back to 1100m")'
}
batch_is_unchanged() {
  saying 'Deployment batch was edited, scaled or replaced. It must stay as it was, with 3 replicas' unchanged deployment/batch '.metadata.uid} {.spec'
}
