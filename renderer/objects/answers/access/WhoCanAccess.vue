<script setup lang="ts">
import { Bot, User, Users } from '@lucide/vue'
import { computed, ref } from 'vue'
import { subjectText } from '../../../../main/api/kinds/rbac/nearest-rule.ts'
import { unmarked } from '../../../../main/text/marked-text.ts'
import { useDiscovery } from '../../../shared/api/discovery.ts'
import { referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import ObjectLink from '../../../shared/components/ObjectLink.vue'
import { counted } from '../../../../main/text/number.ts'
import AnswerFrame from '../frame/AnswerFrame.vue'
import FirstFew from '../frame/FirstFew.vue'
import { changeVerbs, isComponent, isDefault, readVerbs, requestFor, whoCan, type SubjectAccess } from './access.ts'
import GrantChain from './GrantChain.vue'
import { useGrants } from './use-grants.ts'

const props = defineProps<{ object: ApiObject }>()
const discovery = useDiscovery()
const resource = computed(() => discovery.forKind(referenceTo(props.object)))
const name = computed(() => props.object.metadata.name)
const namespace = computed(() => props.object.metadata.namespace ?? '')
const { grants, loading, complete, gaps } = useGrants(() =>
  props.object.kind === 'Namespace' ? name.value : namespace.value,
)
/** '' for all verbs, one verb, or `/subresource`. */
const action = ref('')
const search = ref('')
const withComponents = ref(false)

const verbs = computed(() => [...readVerbs, ...changeVerbs].filter((verb) => resource.value?.verbs.includes(verb)))
const isSubresource = computed(() => action.value.startsWith('/'))
const target = computed(() => `${resource.value?.plural ?? ''}${isSubresource.value ? action.value : ''}`)
const subjects = computed(() => {
  const asked = isSubresource.value ? ['get', 'create', 'update', 'patch'] : action.value ? [action.value] : verbs.value
  const group = resource.value?.group ?? ''
  return whoCan(
    grants.value,
    asked.map((verb) => requestFor(verb, group, target.value, namespace.value, name.value)),
  )
})
const components = computed(() => subjects.value.filter(isComponent))
const others = computed(() => subjects.value.filter((each) => !isComponent(each)))
const listed = computed(() => {
  const text = search.value.trim().toLowerCase()
  const all = text || withComponents.value ? [...others.value, ...components.value] : others.value
  return all.filter(({ key }) => key.toLowerCase().includes(text))
})
const among = (access: SubjectAccess, wanted: readonly string[]): string =>
  wanted.filter((verb) => access.verbs.has(verb)).join(', ')

/** The first subject that someone bound, with the rule that lets it in. */
const example = computed(() => {
  const path = others.value.flatMap(({ paths }) => paths).find(({ grant }) => !isDefault(grant))
  const [rule] = path?.rules ?? []
  if (path && rule)
    return `${unmarked(subjectText(path.grant.subject))} has access by ${grants.value.sourceText(path.grant, rule)}.`
  return complete.value ? "Only the cluster's default bindings grant it." : ''
})
const verdict = computed(() => {
  if (!complete.value && subjects.value.every(({ paths }) => paths.length === 0))
    return 'The roles and bindings that decide this could not be read.'
  const count = (wanted: readonly string[]): number => others.value.filter((each) => among(each, wanted)).length
  const can = action.value
    ? `${counted(others.value.length, 'subject')} ${isSubresource.value ? `with access to ${target.value}` : `can ${action.value} it`}`
    : `${counted(count(readVerbs), 'subject')} can read it and ${count(changeVerbs)} can change it`
  const besides = components.value.length > 0 ? ", besides Kubernetes' own components" : ''
  return `${complete.value ? '' : 'At least '}${can}${besides}. ${example.value}`.trim()
})
</script>

<template>
  <AnswerFrame :verdict="verdict" :loading="loading || !resource" :gaps="gaps">
    <div class="flow">
      <select v-model="action" class="field" aria-label="Action">
        <option value="">Read or change</option>
        <option v-for="verb in verbs" :key="verb">{{ verb }}</option>
        <option v-for="each in resource?.subresources" :key="each">/{{ each }}</option>
      </select>
      <input v-model="search" class="field" size="14" aria-label="Find a subject" placeholder="Find a subject" />
    </div>
    <FirstFew v-slot="{ shown }" :items="listed" :count="withComponents ? 60 : 20">
      <ul class="stack" aria-label="Subjects">
        <li v-for="access in shown" :key="access.key" class="tile">
          <div class="subject">
            <component :is="{ User, Group: Users }[access.subject.kind] ?? Bot" :size="15" class="second" />
            <p class="flow">
              <span class="label">{{ access.subject.kind }}</span>
              <ObjectLink
                v-if="access.subject.kind === 'ServiceAccount'"
                :reference="{
                  group: '',
                  kind: 'ServiceAccount',
                  namespace: access.subject.namespace ?? '',
                  name: access.subject.name,
                }"
                :text="`${access.subject.namespace}/${access.subject.name}`"
              />
              <b v-else class="fact selectable">{{ access.subject.name }}</b>
            </p>
            <template v-if="!action">
              <span v-if="among(access, readVerbs)" class="tag good" :title="among(access, readVerbs)">read</span>
              <span v-if="among(access, changeVerbs)" class="tag strong" :title="among(access, changeVerbs)"
                >change</span
              >
            </template>
          </div>
          <div class="stack">
            <FirstFew v-slot="{ shown: paths }" :items="access.paths" :count="3">
              <GrantChain
                v-for="(path, index) in paths"
                :key="index"
                :path="path"
                :grants="grants"
                :resource="target"
              />
            </FirstFew>
            <p v-if="access.paths.length === 0" class="third">This group bypasses authorization.</p>
          </div>
        </li>
      </ul>
    </FirstFew>
    <p v-if="listed.length === 0" class="second">
      No subject of that name has access. It may still be in a group that has.
    </p>
    <button v-if="components.length && !search" class="more" @click="withComponents = !withComponents">
      {{ withComponents ? 'Hide' : 'Show' }} {{ counted(components.length, 'component') }}
    </button>
    <p class="third">
      The Node authorizer also gives each kubelet access to its node, its pods and what they use.
      <template v-if="['secrets', 'configmaps'].includes(target)"
        >Anyone who can create a pod in {{ namespace }} can mount this {{ object.kind }}.</template
      >
    </p>
  </AnswerFrame>
</template>

<style scoped>
.subject {
  display: flex;
  align-items: center;
  gap: 5px;
}
.subject svg {
  flex: none;
}
.subject p {
  flex: 1;
  min-width: 0;
  row-gap: 0;
}
.subject button {
  white-space: normal;
}
@container answer (min-width: 640px) {
  li {
    display: grid;
    grid-template-columns: 32% 1fr;
    align-items: start;
  }
  .subject .label {
    width: 100%;
  }
}
</style>
