. /opt/orrery/lesson.sh

# guaranteed OBJECT PATH: each container of the pod spec at that jq path has both limits, and requests that equal them.
guaranteed() {
  conforms "$1" "$2"' | (.containers[], .initContainers[]?) | "container `\(.name)`" as $container | .resources
    | ("cpu", "memory") as $key | ($key | sub("cpu"; "CPU")) as $name | .limits[$key] as $limit | .requests[$key] as $request
    | must($limit; "has no \($name) limit in \($container)"),
      must(($request // $limit | milli) == ($limit | milli);
        "has a \($name) request of \($request) in \($container), and a limit of \($limit). They must be equal")'
}
