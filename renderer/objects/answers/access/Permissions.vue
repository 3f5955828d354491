<script setup lang="ts">
import { computed, ref } from 'vue'
import type { PodSpec, RbacSubject } from '../../../../main/api/generated/types.ts'
import { appliesIn, grantsOfBinding, type Binding, type Grant } from '../../../../main/api/kinds/rbac/grants.ts'
import { bindingText, subjectText } from '../../../../main/api/kinds/rbac/nearest-rule.ts'
import { unmarked } from '../../../../main/text/marked-text.ts'
import { isUniversalGroup } from '../../../../main/api/kinds/rbac/subjects.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { useDiscovery } from '../../../shared/api/discovery.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import FirstFew from '../frame/FirstFew.vue'
import { identityOfSubject, isDefault } from './access.ts'
import { PermissionGrid, rowKey, type GridRow } from './permission-grid.ts'
import PermissionReason from './PermissionReason.vue'
import { useGrants } from './use-grants.ts'
import VerbGrid from './VerbGrid.vue'

/** What a ServiceAccount, a pod's account or a binding's subjects may do. */
const props = defineProps<{ object: ApiObject }>()
const discovery = useDiscovery()
const { grants, loading, complete, gaps } = useGrants(() => undefined)
const home = props.object.metadata.namespace ?? ''
const scope = ref(home)
const chosen = ref(0)
const search = ref('')
const withUniversal = ref(false)

const subjects = computed((): RbacSubject[] => {
  const { kind, metadata, spec } = props.object
  if (kind.endsWith('Binding')) return grantsOfBinding(props.object as unknown as Binding).map(({ subject }) => subject)
  return [
    {
      kind: 'ServiceAccount',
      namespace: home,
      name: (spec as PodSpec | undefined)?.serviceAccountName ?? metadata.name,
    },
  ]
})
const subject = computed(() => subjects.value[chosen.value] ?? subjects.value[0])
const identity = computed(() => (subject.value ? identityOfSubject(subject.value) : { name: '', groups: [] }))
const boundIn = computed(() => new Set([...grants.value.of(identity.value)].map(({ namespace }) => namespace)))
const scopes = computed(() => [...new Set(['', home, scope.value, ...boundIn.value])].sort())
const grid = computed(() => new PermissionGrid(grants.value, identity.value, scope.value))
const ownRows = computed(() => grid.value.rows.filter(({ universal }) => !universal))

const rows = computed((): readonly GridRow[] => {
  const text = search.value.trim().toLowerCase()
  if (!text) return withUniversal.value ? grid.value.rows : ownRows.value
  const served = discovery.resources.flatMap(({ group, plural, subresources }) =>
    [plural, ...subresources.map((each) => `${plural}/${each}`)].map((target) => ({ group, target, universal: false })),
  )
  const found = [...grid.value.rows, ...served].filter(({ target, group = '' }) => `${target}.${group}`.includes(text))
  return [...new Map(found.map((row) => [rowKey(row), row])).values()]
})

function through(granting: readonly Grant[]): string {
  const roles = [...new Set(granting.map(({ roleRef }) => `${roleRef.kind} ${roleRef.name}`))]
  return roles.length > 0 ? `, through ${listText(roles, 2)}` : ''
}

const verdict = computed(() => {
  if (!subject.value) return 'This binding has no subjects, so it grants nothing.'
  const who = unmarked(subjectText(subject.value))
  const where = scope.value ? `in namespace ${scope.value}` : 'cluster-wide'
  const elsewhere = [...boundIn.value].filter((each) => each && each !== scope.value)
  const also =
    elsewhere.length === 0
      ? ''
      : ` It is also bound in ${elsewhere.length > 3 ? `${elsewhere.length} namespaces` : elsewhere.join(', ')}.`
  const everything = grid.value.cell({ group: '*', target: '*' }, '*', true)
  if (everything.allowed === 'all')
    return `${who} can do everything ${where}${through(everything.paths.map(({ grant }) => grant))}.`
  const targets = [...new Set(ownRows.value.map(({ target }) => target))]
  const what = ownRows.value.some(({ group, target }) => group === '*' && target === '*')
    ? 'all resources'
    : listText(targets)
  const own = [...grants.value.of(identity.value)].filter(
    (grant) =>
      appliesIn(grant, scope.value) &&
      grants.value.rulesOf(grant)?.length &&
      !(isDefault(grant) && isUniversalGroup(grant.subject.name)),
  )
  if (targets.length > 0) return `${who} has rules for ${what} ${where}${through(own)}.${also}`
  const [dangling] = complete.value ? grid.value.dangling : []
  if (dangling)
    return `${who} can do only what every account can ${where}, because ${dangling.roleRef.kind} ${dangling.roleRef.name} does not exist.${also}`
  return complete.value
    ? `${who} can do only what every account can ${where}.${also}`
    : `No rule that could be read applies to ${who} ${where}.`
})
</script>

<template>
  <AnswerFrame :verdict="verdict" :loading="loading" :gaps="gaps">
    <template v-if="subject">
      <p v-for="(grant, index) in complete ? grid.dangling.slice(0, 5) : []" :key="index" class="error">
        {{ unmarked(bindingText(grant)) }} refers to {{ grant.roleRef.kind }} {{ grant.roleRef.name }}, which does not
        exist.
      </p>
      <div class="flow">
        <select v-if="subjects.length > 1" v-model="chosen" class="field" aria-label="Subject">
          <option v-for="(each, index) in subjects" :key="index" :value="index">
            {{ unmarked(subjectText(each)) }}
          </option>
        </select>
        <select v-model="scope" class="field" aria-label="Scope">
          <option v-for="each in scopes" :key="each" :value="each">{{ each ? `In ${each}` : 'Cluster-wide' }}</option>
        </select>
        <input
          v-model="search"
          class="field"
          size="16"
          aria-label="Check any resource"
          placeholder="Check any resource"
        />
      </div>
      <FirstFew v-if="rows.length" v-slot="{ shown }" :items="rows" :count="40">
        <VerbGrid v-slot="{ cell }" :grid="grid" :rows="shown">
          <PermissionReason :cell="cell" :grants="grants" :identity="identity" :complete="complete" />
        </VerbGrid>
      </FirstFew>
      <p v-else-if="search" class="second">The cluster serves no resource of that name.</p>
      <button v-if="!search && grid.rows.length > ownRows.length" class="more" @click="withUniversal = !withUniversal">
        {{ withUniversal ? 'Hide' : 'Show' }} what every account can do
      </button>
      <p v-if="subject.kind !== 'ServiceAccount'" class="third">
        A user may have more rights through other groups, which only its credentials name, and a kubelet through the
        Node authorizer.
      </p>
    </template>
  </AnswerFrame>
</template>
