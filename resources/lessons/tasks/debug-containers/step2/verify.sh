. /opt/orrery/lesson.sh
check 'import-debug runs, with the variables of import' yields 'Reading SOURCE in its container import' /mnt/feed \
  kubectl exec import-debug -c import -- printenv SOURCE
check 'The selector app=import does not match it' conforms pod/import-debug 'must(.metadata.labels.app != "import"; "has that label")'
