. /opt/orrery/archive.sh
mounts_claim() {
  conforms pod/archive '.spec | [.volumes[]? | select(.persistentVolumeClaim.claimName == "archive").name] as $volumes
    | (must($volumes != []; "uses the claims \([.volumes[]?.persistentVolumeClaim.claimName | values] | shown), not archive"),
      ([.containers[].volumeMounts[]? | select(.name | IN($volumes[])).mountPath]
        | must(. != []; "lists the claim under volumes, but no container mounts it"),
          must(any(test("^/usr/share/nginx/html/?$")); "mounts the claim at \(shown)")))
    + ". Run kubectl delete pod archive, and apply the corrected file"'
}
serves_page() {
  ready pod/archive && conforms pod/archive 'must(any(.spec.containers[].image; contains("nginx")); "does not run nginx")' &&
    saying 'Pod archive does not answer with the page "Annual reports"' prints 'Annual reports' curl -fsS -m 1 "http://$(field pod/archive .status.podIP)"
}
check 'The pod archive mounts the claim at /usr/share/nginx/html' mounts_claim
check 'The pod serves the page' serves_page
guard 'The claim is bound to the volume' bound
guard 'The volume is as you described it' volume_is_right
