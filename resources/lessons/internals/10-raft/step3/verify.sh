. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
elected() { runs controlplane-3 && has_quorum; }
check 'controlplane-3 has restored the quorum' elected
predicted controlplane 'Ask which member could keep the committed write' \
  'No member votes for a log that is behind its own, so committed writes survive'
