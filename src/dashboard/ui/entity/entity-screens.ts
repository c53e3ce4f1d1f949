/** The screens of entities and machines, which the browser loads as one chunk when the first of them is opened. */
export { EntitiesScreen, EntityKeysScreen } from '../screens/entities.tsx'
export { EntityScreen } from '../screens/entity.tsx'
