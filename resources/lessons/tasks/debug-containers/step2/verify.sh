. /opt/orrery/lesson.sh
copied() { field pod/import-debug .kind || found 'There is no pod `import-debug` yet'; }
sleeps() {
  copied && conforms pod/import-debug 'must(.spec.containers | named("import") | .command + .args | join(" ") | contains("exit 1") | not;
    "still has the failing command in container `import`. Delete the copy, and make it again with --container=import and a command")' &&
    yields 'Reading SOURCE in its container `import`' /mnt/feed kubectl exec import-debug -c import -- printenv SOURCE
}
unselected() {
  copied && conforms pod/import-debug 'must(.metadata.labels.app != "import";
    "has the label app=import. Delete the copy, and make it again without --keep-labels")'
}
check 'import-debug runs, with the variables of import' sleeps
check 'Its labels are those of a plain copy' unselected
