import { lines } from './compare.ts'

export const files = {
  'web.yaml': `# The shop's front end.

---
apiVersion: apps/v1
kind: Deployment # not a StatefulSet
metadata:
  name: web
  labels: {app: web, tier: "front"}
  annotations:
    example.com/owner: 'team a'

spec:
  # Scaled by hand.
  replicas: 2 # at least two
  paused: false
  template:
    spec: # the pod
      containers:
      # The server comes first.
      - name: nginx
        image: "nginx:1.27"
        args: [--port, '80', -v]
#       tty: true
        ports:
        - containerPort: 80
        # - containerPort: 443
        env: []
      - name: logs # sidecar
        image: busybox
        command:
        - sh
        - |
          echo start
          tail -f /log
        resources: {}
      # volumes come later

      nodeName:
# The end.
`,
  'all.yaml': `kind: Service
metadata:
  name: a
spec:
  ports:
    - {port: 80, name: http}
    - {port: 8443, name: https}
---
# Settings
kind: ConfigMap
metadata:
  name: b
data:
  mode: "0644"
  on: yes
  ratio: 1.50
  when: 2026-01-02T03:04:05Z
  motd: >
    two
    lines

    more
  keep: |+
    x

  raw: |-
    deep
    # no comment
---
kind: Secret
metadata: {name: c}
data:
  password: aMOpbGxv
`,
  'anchors.yaml': `base: &base
  cpu: 100m
  memory: 64Mi
small: *base
big:
  <<: *base
  memory: 1Gi
tagged: !custom value
text: !!str 12
`,
  'patch.yaml': 'spec:\n  replicas: 5 # from the patch\n  strategy:\n    type: Recreate\n',
  'pods.json':
    '{"items":[{"name":"b","n":10,"ip":null,"tags":["x","y"]},{"name":"a","n":9,"ip":"10.0.0.1","tags":[]},{"name":"c","n":9.5,"ip":"","tags":["x"]}],"2":true,"1":"é\\n"}',
  'empty.yaml': '',
}

const containers = '.spec.template.spec.containers'

export const scripts = lines(String.raw`
yq web.yaml; yq . all.yaml anchors.yaml; yq < web.yaml; yq . empty.yaml
yq -P web.yaml all.yaml; yq -I4 web.yaml; yq -I 3 . all.yaml; yq -c web.yaml; yq -N all.yaml
yq -o json web.yaml all.yaml anchors.yaml; yq -o=json -I=0 all.yaml; yq -oj .kind all.yaml; yq -oj -r .kind all.yaml
yq pods.json; yq -P -oy pods.json; yq -p json -oy '.items[0]' < pods.json; yq . < pods.json; yq -P < pods.json
yq -o props .metadata web.yaml; yq -o csv '.items | map(del(.tags))' pods.json; yq -o tsv '[.items[].name]' pods.json
yq '.metadata.name, .spec.replicas, .absent, .absent.deeper, .metadata.labels' web.yaml
yq '.metadata.annotations."example.com/owner", .metadata["name"], .metadata.lab*' web.yaml
yq -r=false '.kind, .metadata.annotations[]' web.yaml; yq -0 .kind all.yaml
yq '${containers}[].image' web.yaml; yq '${containers}[-1]' web.yaml; yq '${containers}[0].args[1:]' web.yaml
yq '${containers}[] | select(.name == "ng*") | .ports' web.yaml
yq '${containers}.name' web.yaml
yq -i '.spec.replicas = 3' web.yaml; cat web.yaml
yq -i '${containers}[0].image = "nginx:1.28" | .metadata.labels.env = "prod"' web.yaml; cat web.yaml
yq -i '(${containers}[] | select(.name == "logs")).resources.limits.cpu = "1"' web.yaml; cat web.yaml
yq -i '${containers}[0].env += [{"name": "A", "value": "true"}]' web.yaml; cat web.yaml
yq -i 'del(.spec.replicas, .metadata.labels.tier) | del(${containers}[0])' web.yaml; cat web.yaml
yq -i '.metadata.namespace = "shop"' all.yaml; cat all.yaml
yq -i '.items[0].n += 1' pods.json; cat pods.json
yq -i '.a.b[1] = 1' empty.yaml; cat empty.yaml
yq -i '.kind = (' web.yaml; echo $?; yq -i '.kind[0] = error("no")' web.yaml; echo $?; cat web.yaml
yq '${containers} += {"name": "x"} | ${containers}[0].args += "-q" | .spec.replicas *= 2' web.yaml
yq '${containers} |= sort_by(.name)' web.yaml; yq 'sort_keys(..)' all.yaml; yq '... comments=""' web.yaml
yq '.kind line_comment="new" | (.spec | key) head_comment="Spec" | .metadata.name style="double"' web.yaml
yq 'with(.metadata; .name |= upcase | .uid = null) | pick(["metadata", "kind"])' web.yaml
yq 'select(.kind == "Service" or .kind == "Secret")' all.yaml; yq 'select(di == 1) | .data | keys' all.yaml
yq 'select(.kind != "Service") | .metadata.name' all.yaml; yq '.data.password // "none"' all.yaml
yq 'select(.kind == "Secret") | .data | map_values(@base64d)' all.yaml; yq -n '"hé" | @base64'
yq ea '[.] | length' all.yaml; yq ea '[.metadata.name] | join(",")' all.yaml
yq ea 'select(fi == 0) * select(fi == 1)' web.yaml patch.yaml; yq '. *= load("patch.yaml")' web.yaml
yq ea '. as $doc ireduce ({}; . *+ $doc)' patch.yaml all.yaml
yq -s '.kind | downcase' all.yaml; tail -n 50 service.yml configmap.yml secret.yml
yq -e .absent web.yaml; echo $?; yq -e .spec.paused web.yaml; echo $?; yq -e .kind web.yaml
yq . absent.yaml; echo $?; echo 'a: [' | yq .; echo $?; printf 'a:\n\tb: 1' | yq .; echo $?; echo 'a: *b' | yq .
yq '.big.cpu, .small.memory, .small, .tagged' anchors.yaml; yq 'explode(.)' anchors.yaml; yq '.[] | tag' anchors.yaml
yq -oy '.items | sort_by(.n) | map(.name), (.items | group_by(.tags | length) | map(length))' pods.json
yq -oy '.items[] | select(.n > 9 and .name != "c") | {"id": .name, "tags": .tags}' pods.json
yq -oy '.items[] | "\(.name) has \(.tags | length)"' pods.json; yq -oy '.items[] | [.name, .n] | @tsv' pods.json
yq -oy '[.items[].tags] | flatten | unique, (.items | map(.n) | max)' pods.json
yq -oy '.items[] | [has("ip"), (.tags | contains(["x"])), (.tags | any_c(. == "y"))]' pods.json
yq '.metadata.labels | to_entries | .[] | .key + "=" + .value' web.yaml
yq '.metadata.labels |= with_entries(.key |= "x/" + .) | .metadata' web.yaml
yq '.. | select(has("image")) | .image |= sub(":(.*)", ":v$1") | .image' web.yaml
yq '.. | select(tag == "!!int") | path | join(".")' web.yaml
yq -n '"a:1.2" | (split(":"), test("^a"), capture("(?P<n>.):(?P<v>.*)"), match("[0-9]"; "g") | .offset)'
N=3 S=true yq -n '.a = env(N) | .b = strenv(S) | .c = ("$N-$S" | envsubst) | .d = ("4" | to_number)'
yq -n '1 + 2 * 3, 7 / 2, 7 % 4, 10 - 2 - 3, 1.5 * 2, "a" * 2, [1, 2] - [1], {"a": 1} + {"b": 2}, null + 1'
yq -n '.a = {"b": [1]} | .j = (.a | to_json(0)) | .y = (.a | to_yaml) | .k = (.j | from_json)'
yq -n '["", "1", "1.0", "true", "null", "yes", "a: b", "a #b", "- a", "*", " a", "a\nb", "a\n", "é", "😀", "it'"'"'s", "@", "a\tb", "1:20", "0o7", "2026-01-02", "~", "a:", "{a}"]'
yq '.backup = .metadata | .metadata = .metadata.labels' web.yaml; yq -n '.a.b = 1 | .a |= {"c": .} | .a.c.b |= [.]'
yq -n '.a = ["x:y", "a,b", "", "u/v", "q?"] | .a style="flow"'
echo '.kind' > query.yq; yq --from-file query.yq all.yaml; yq -C '.metadata' web.yaml | tr -d '\033' | sed 's/[[][0-9;]*m//g'
printf '\xef\xbb\xbfa: 1\r\nb:\r\n- é\r\n' > w.yaml; yq -i '.a = 2' w.yaml; cat w.yaml
printf 'a: caf\xe9\n' > l.yaml; yq -i '.b = 2' l.yaml; echo $?; cat l.yaml
printf '\xff\xfea\0:\0 \0\xe9\0\n\0' | yq .a; printf 'a: 1\rb: 2\r' | yq .b
`)
