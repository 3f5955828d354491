. /opt/orrery/audit.sh
check 'The policy records Secrets without their contents' policy_conforms '
  ([.rules[]?.resources[]?.resources[]?] | must(index("secrets"); "names the resource `\(join(", "))`. Write `secrets`, in the plural and in lower case")),
  (first(.rules[] | select(any(.resources[]?.resources[]?; . == "secrets")))
    | must(.level == "Metadata"; "has the level `\(.level)` for Secrets. Choose the level that records the request without the object"),
      must(.namespaces == null and .verbs == null; "limits its rule to some requests. Remove `namespaces` and `verbs`"),
      must(any(.resources[]; (.group // "") == ""); "has the group `\(.resources[0].group)`. Secrets are in the core group, which is written `\"\"`"))'
