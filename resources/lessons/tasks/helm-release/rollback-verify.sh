. /opt/orrery/release.sh
rolled_back() {
  deployed 1.0.0 'Run `helm rollback` with the number of a revision that has `nginx-1.0.0`' &&
    json_conforms 'Release `web`' 'last | must(.description | startswith("Rollback");
      "has \"\(.description)\" as its latest revision. Use `helm rollback`, which also restores the values")' "$history"
}
restored() { running nginx:1.27 2 && node_port; }
check 'The latest revision is a rollback to nginx 1.0.0' rolled_back
check '2 replicas of the old image are ready' restored
