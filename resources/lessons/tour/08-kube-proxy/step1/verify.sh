. /opt/orrery/lesson.sh
answers() {
  saying 'Its ClusterIP is \(.spec.clusterIP), and the next steps use 10.96.0.80. Delete it, and expose web again' \
    equals 10.96.0.80 service/web .spec.clusterIP && responds web 80
}
check 'Service web responds' answers
addresses=$(field pods '.items[*].status.podIP' -l app=web 2>/dev/null | sed 's/[.]/[.]/g; s/ /|/g')
check 'You named an endpoint' answered "(${addresses:-^$})(:80)?" \
  'Select the rule of web, and read an address on its right'
