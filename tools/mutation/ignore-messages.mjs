// A plugin of StrykerJS: no mutants in code that only words a message. Tests assert data, and not sentences.

const ofText = /^(?:reason|remedy|message|purpose|evidence|subject|seen|notes|anew|cause)$/;

/** @param {{ node: any }} path A path of Babel. */
function shouldIgnore({ node }) {
  const name =
    node.type === 'ObjectProperty' ? node.key.name : node.type === 'VariableDeclarator' ? node.id.name : '';
  return node.type === 'TemplateLiteral' || ofText.test(name ?? '') ? 'It words a message.' : undefined;
}

export const strykerPlugins = [{ kind: 'Ignore', name: 'messages', value: { shouldIgnore } }];
