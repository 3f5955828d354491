kubectl patch deployment web --type=json -p '[{"op":"replace","path":"/spec/revisionHistoryLimit","value":4}]'
