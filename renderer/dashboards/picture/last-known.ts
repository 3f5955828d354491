import type { InjectionKey, Ref } from 'vue'

/** Tells a picture that its component is down, so that its data is old. */
export const lastKnownKey: InjectionKey<Readonly<Ref<boolean>>> = Symbol('last known')
