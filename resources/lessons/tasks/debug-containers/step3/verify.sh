. /opt/orrery/lesson.sh
created() { field pod/export .kind || found 'There is no pod `export` yet. Save the file, and run `kubectl apply -f export.yaml`'; }
explained() {
  created && conforms pod/export '.spec.containers[0] as $container | [.status.containerStatuses[]?.state.terminated | values] as $ended
    | must($container.command[2] == "echo the bucket is full; exit 1"; "has another command. Put the original back, and recreate the pod"),
      must($ended != []; "has not ended yet"),
      must(any($ended[]; .message // "" | contains("bucket is full"));
        "has no termination message, and its terminationMessagePolicy is \($container.terminationMessagePolicy)."
        + " Correct the file, and run `kubectl replace --force -f export.yaml`")'
}
check 'The status of export gives the reason' from_file export.yaml explained
