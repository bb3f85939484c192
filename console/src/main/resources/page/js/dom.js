// All DOM elements are created here. Strings become text nodes, so network data is never parsed as markup.

export const byId = (id) => document.getElementById(id);

/** Creates an element with attributes and children, skipping null children. */
export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) set(element, name, value);
  for (const child of children.flat()) {
    if (child === null || child === undefined || child === '') continue;
    element.append(child instanceof Node ? child : document.createTextNode(String(child)));
  }
  return element;
}

/** Sets an attribute only when it changes; null removes it. */
export function set(element, name, value) {
  if (value === null || value === undefined || value === false) {
    if (element.hasAttribute(name)) element.removeAttribute(name);
  } else if (element.getAttribute(name) !== String(value)) {
    element.setAttribute(name, value === true ? '' : String(value));
  }
}

/** Sets text only when it changes, to avoid repaints and repeated screen reader announcements. */
export function text(element, value) {
  const next = String(value);
  if (element.textContent !== next) element.textContent = next;
}

/** Creates visually hidden text, the screen reader's alternative to a graphic. */
export const hidden = (value) => el('span', { class: 'hidden' }, value);

/** Reconciles children by key and calls `update` on each. Elements are reused, so they stay focused or expanded. */
export function keyed(parent, items, keyOf, create, update) {
  const kept = new Map([...parent.children].map((child) => [child.dataset.key, child]));
  let cursor = parent.firstElementChild;
  for (const item of items) {
    const key = String(keyOf(item));
    let child = kept.get(key);
    if (child) kept.delete(key);
    else {
      child = create(item);
      child.dataset.key = key;
    }
    update(child, item);
    if (child === cursor) cursor = cursor.nextElementSibling;
    else parent.insertBefore(child, cursor);
  }
  for (const gone of kept.values()) gone.remove();
}
