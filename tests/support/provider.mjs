// A real OpenID provider on loopback. Prints its issuer, and ends with its input. provider.py steers it by POST /control.

import { generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { json, text } from "node:stream/consumers";
import Provider from "oidc-provider";

const FORM = `<!doctype html><meta name="viewport" content="width=device-width"><title>Members</title>
<form method="post"><input id="login" name="login"><button id="enter">Enter</button>
<button id="cancel" name="cancel" value="1">Cancel</button></form>`;

const newKey = () => ({ kid: randomUUID(), key: generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey });
const packed = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");

const server = createServer((request, response) => answer(request, response).catch(() => response.destroy()));
await once(server.listen(0, "127.0.0.1"), "listening");
const issuer = `http://127.0.0.1:${server.address().port}`;

let signing = newKey();
let client;
let provider;
/**
 * `person`: claims of whoever signs in. `token`: claims of ID tokens. `forged`: signed with another key. `down`.
 * `moved`: where discovery leads. `timeless`: it does not offer `auth_time`.
 */
let faults = {};

function start() {
  provider = new Provider(issuer, {
    clients: [client],
    jwks: { keys: [{ ...signing.key.export({ format: "jwk" }), kid: signing.kid }] },
    cookies: { keys: [randomUUID()] },
    claims: { openid: ["sub"], email: ["email", "email_verified"] },
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } }, // Those load fonts from the internet.
    findAccount: (_, sub) => ({
      accountId: sub,
      claims: () => ({ sub, email: sub, email_verified: true, ...faults.person }),
    }),
  });
  provider.use(async (context, next) => {
    await next();
    if (faults.timeless && context.body?.claims_supported) context.body.claims_supported = ["sub"];
    if (context.body?.id_token && (faults.token || faults.forged))
      context.body.id_token = changed(context.body.id_token);
  });
}

function changed(token) {
  const [header, claims] = token.split(".");
  const signed = `${header}.${packed({ ...JSON.parse(Buffer.from(claims, "base64url").toString()), ...faults.token })}`;
  const { key } = faults.forged ? newKey() : signing;
  return `${signed}.${sign("sha256", Buffer.from(signed), key).toString("base64url")}`;
}

async function answer(request, response) {
  if (request.url === "/control") {
    const order = await json(request);
    faults = order.faults ?? {};
    client = order.client ?? client;
    if (order.newKey) signing = newKey();
    if (order.client || order.newKey) start();
    return response.end();
  }
  if (faults.down) return response.destroy();
  if (faults.moved && request.url.startsWith("/.well-known/"))
    return response.writeHead(301, { Location: faults.moved }).end();
  request.url = request.url.replace("/index.php", "");
  if (!request.url.startsWith("/interaction/")) return provider.callback()(request, response);
  if (request.method === "GET") return response.setHeader("Content-Type", "text/html").end(FORM);
  await provider.interactionFinished(request, response, await outcome(new URLSearchParams(await text(request))));
}

async function outcome(form) {
  if (form.has("cancel")) return { error: "access_denied" };
  const grant = new provider.Grant({ accountId: form.get("login"), clientId: client.client_id });
  grant.addOIDCScope("openid email");
  return { login: { accountId: form.get("login") }, consent: { grantId: await grant.save() } };
}

process.stdin.on("end", () => process.exit()).resume();
console.log(issuer);
