. /opt/orrery/lesson.sh
backup=backups.ops.example.com/nightly
created() {
  if kubectl get $backup -n default; then
    saying 'Backup `nightly` has `keep: \(.spec.keep)`. Write 7 in `backup.yaml`, save, and apply it again' equals 7 $backup .spec.keep -n default
    return
  fi
  local file
  file=$(yq -o json /root/backup.yaml) || found '`backup.yaml` is not valid YAML. Keep the indentation, and a space after each colon' || return
  json_conforms '`backup.yaml`' 'must(.apiVersion != "GROUP/VERSION"; "still has `GROUP/VERSION`. Complete the file, save, and apply it"),
    (want(.apiVersion; "ops.example.com/v1"), want(.kind; "Backup"), want(.metadata.name; "nightly"), want(.spec.keep; 7))
    + ". Correct the file, and apply it"' "$file" &&
    found 'The namespace `default` has no Backup `nightly` yet. Run `kubectl apply -f backup.yaml`'
}
check 'Backup nightly has keep: 7' created
