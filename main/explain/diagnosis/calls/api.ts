import type { ApiFailure } from '../../../../preload/contract/evidence.ts'
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import { isNear, nearestName } from '../../../api/machinery/nearest-name.ts'
import { prose } from '../../../text/marked-text.ts'
import { causedByComponent } from '../component-cause.ts'
import { code, evidence, listStep, type Diagnosis, type RuleResult } from '../diagnosis.ts'
import { didYouMean } from '../rules/advice.ts'
import { snapshotKinds, type KindName } from '../snapshot.ts'
import { explainSymptom } from '../symptoms.ts'
import { callerSetting, type JudgedCall } from './call.ts'
import { editStep, logStep } from '../wording.ts'
import { explainEmptyValue } from './empty-value.ts'
import { explainForbidden } from './forbidden.ts'

const kindNames = Object.keys(snapshotKinds) as KindName[]

export function explainApiFailure(call: JudgedCall<ApiFailure>): RuleResult {
  const { failure, pod, snapshot, context, who } = call
  const { reason, user, request } = failure
  if (pod && /\/\/|\/$/.test(request.path)) {
    const empty = explainEmptyValue(
      { ...call, pod },
      reason,
      prose`${capitalized(who)} calls the API path ${code(request.path)}, in which a name is empty.`,
    )
    if (empty.suspects) return empty
  }
  if (user && user.name !== 'system:anonymous') {
    // Granting access to an object that does not exist would not help.
    const missing = missingObject(call)
    return reason === 'Forbidden' && !missing?.suspects ? explainForbidden(call, user) : missing
  }
  if (!pod) return undefined
  const account = pod.spec?.serviceAccountName ?? 'default'
  const found = snapshot.get('ServiceAccount', account, pod.metadata.namespace)
  const isReplaced =
    Date.parse(found?.metadata.creationTimestamp ?? '') > Date.parse(pod.metadata.creationTimestamp ?? '')
  const symptom: Diagnosis = {
    origin: pod,
    code: 'unauthenticated',
    reason: user ? 'Anonymous' : 'Unauthorized',
    cause: user
      ? prose`${capitalized(who)} calls the API server without a token.`
      : prose`The API server does not accept the token of ${who}.`,
    evidence: evidence('spec.serviceAccountName', account),
    next: logStep(pod, "Read the error in the pod's log"),
  }
  if (!user && isReplaced)
    return {
      ...symptom,
      cause: prose`${symptom.cause} ServiceAccount ${code(account)} was replaced after the pod started, so the token is for the old one. Restart the pod to get a new token.`,
    }
  // The same token is accepted by turns, so the servers differ.
  if (!user && call.share?.isIntermittent) {
    const broken = causedByComponent(snapshot, 'api-server', pod)
    if (broken) return broken
    return {
      ...symptom,
      cause: prose`The token of ${who} is refused in some requests and accepted in others. The API servers may have different settings.`,
      checked: ['the same pod also makes requests that succeed'],
      next: listStep('pods', 'kube-system', "Compare the API servers' service account flags", {
        '-l': 'component=kube-apiserver',
        '-o': 'yaml',
      }),
    }
  }
  return explainSymptom(symptom, [pod], context)
}

/** Explains a 404, but only if it looks like a mistake. A program may ask on purpose whether an object exists. */
function missingObject(call: JudgedCall<ApiFailure>): RuleResult {
  const { failure, pod, snapshot, who } = call
  const { verb, group, resource, namespace, name } = failure.request
  if (!pod || verb !== 'get') return undefined
  const kind = kindNames.find((each) => snapshotKinds[each][0] === group && snapshotKinds[each][1] === resource)
  const resources = kindNames.map((each) => snapshotKinds[each][1])
  const plural = kind ? undefined : resources.find((each) => isNear(each, resource))
  const isMissing = kind ? snapshot.lacks(kind, name, namespace) : plural !== undefined
  if (!isMissing) return undefined
  const names = kind ? snapshot.names(kind, namespace) : []
  const near = plural ?? nearestName(name, names)
  if (!near && call.workedAt === undefined) return undefined
  const written = kind ? name : resource
  const setting = near ? callerSetting(call, written) : undefined
  const wanted = kind ? prose`${kind} ${code(name)}` : prose`the resource ${code(resource)}`
  return {
    code: 'missing-reference',
    reason: 'NotFound',
    cause: prose`${capitalized(who)} asks the API server for ${wanted}, which does not exist.${didYouMean(near)}`,
    suspects: setting && [setting],
    evidence: evidence('Request', `GET ${failure.request.path}`),
    next: setting
      ? editStep(setting, pod, snapshot, 'Correct the name in the request')
      : listStep(plural ?? resource, namespace, 'Compare the requested name with the names that exist'),
  }
}
