namespace Elastickv.Node.Redis.Scripts;

/// <summary>
/// The <c>cjson</c> library of scripts. Objects are encoded in the order of their keys, so replicas agree.
/// </summary>
internal static class ScriptJson
{
    public const string Source = """
        local null = {}
        local escapes = { ['"'] = '"', ['\\'] = '\\', ['/'] = '/', b = '\b', f = '\f', n = '\n', r = '\r', t = '\t' }
        local letters = {}
        for letter, character in pairs(escapes) do letters[character] = '\\' .. letter end

        local function quote(s)
          return '"' .. s:gsub('[%c"\\/]', function(c) return letters[c] or ('\\u%04x'):format(c:byte()) end) .. '"'
        end

        local function encode(v, depth)
          if v == nil or v == null then return 'null' end
          if type(v) == 'string' then return quote(v) end
          if type(v) == 'boolean' or (type(v) == 'number' and v - v == 0) then return tostring(v) end
          if type(v) ~= 'table' or depth > 1000 then error('Cannot serialise ' .. type(v), 0) end
          local length, parts = 0, {}
          for key in pairs(v) do
            length = length and math.type(key) == 'integer' and key > 0 and math.max(length, key)
          end
          if length and length > 0 then
            for i = 1, length do parts[i] = encode(v[i], depth + 1) end
            return '[' .. table.concat(parts, ',') .. ']'
          end
          for key, item in pairs(v) do parts[#parts + 1] = quote(tostring(key)) .. ':' .. encode(item, depth + 1) end
          return '{' .. table.concat(parts, ',') .. '}'
        end

        local function decode(s)
          local at = 1
          local function fail() error('Invalid JSON at character ' .. at, 0) end
          local function take(pattern)
            local found, after = s:match('^(' .. pattern .. ')()', at)
            at = after or at
            return found
          end
          local function codeUnit() return tonumber(take('%x%x%x%x') or fail(), 16) end
          local function text()
            local parts = { take('[^"\\]*') }
            while not take('"') do
              local letter = (take('\\.') or fail()):sub(2)
              local code = letter == 'u' and codeUnit()
              if code and code >> 10 == 0x36 and take('\\u') then code = 0x10000 + (code % 1024 << 10) + codeUnit() % 1024 end
              parts[#parts + 1] = code and utf8.char(code) or escapes[letter] or fail()
              parts[#parts + 1] = take('[^"\\]*')
            end
            return table.concat(parts)
          end
          local function value()
            take('%s*')
            if take('"') then return text() end
            if take('true') then return true elseif take('false') then return false elseif take('null') then return null end
            local open = take('[%[{]')
            if not open then return tonumber(take('%-?%d[%d.eE+-]*') or fail()) or fail() end
            local result, close = {}, open == '{' and '%s*}' or '%s*%]'
            if take(close) then return result end
            repeat
              local key = #result + 1
              if open == '{' then
                key = take('%s*"') and text() or fail()
                if not take('%s*:') then fail() end
              end
              result[key] = value()
            until not take('%s*,')
            return take(close) and result or fail()
          end
          local result = value()
          take('%s*')
          if at <= #s then fail() end
          return result
        end

        cjson = { null = null, decode = decode, encode = function(v) return encode(v, 1) end }
        """;
}
