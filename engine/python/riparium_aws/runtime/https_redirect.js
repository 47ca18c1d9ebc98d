// Sends two kinds of HTTPS requests to the gateway, which has no TLS: those of SDKs that ignore AWS_ENDPOINT_URL,
// and the responses of CDK's custom resources, which ignore the scheme and the port of a ResponseURL.
const http = require('http');
const https = require('https');
const {urlToHttpOptions} = require('url');

const gateway = process.env.AWS_ENDPOINT_URL && new URL(process.env.AWS_ENDPOINT_URL);
const requestWithTls = https.request;

function isForGateway({hostname, host, port}) {
    const name = hostname ?? host;
    if (name === gateway.hostname) return ['443', gateway.port].includes(String(port || 443));
    return /\.amazonaws\.com(\.cn)?$/.test(name);
}

function request(...parts) {
    const asOptions = (part) => (typeof part === 'string' || part instanceof URL ? urlToHttpOptions(new URL(part)) : part);
    const options = Object.assign({}, ...parts.map(asOptions));
    if (!isForGateway(options)) return requestWithTls(...parts);

    const {protocol, hostname, port} = gateway;
    return http.request({...options, protocol, hostname, port, agent: false}, parts.find((part) => typeof part === 'function'));
}

if (gateway?.protocol === 'http:') Object.assign(https, {request, get: (...parts) => request(...parts).end()});
